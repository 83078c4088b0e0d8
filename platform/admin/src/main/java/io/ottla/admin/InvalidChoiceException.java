package io.ottla.admin;

import org.apache.kafka.common.errors.InvalidRequestException;

/** What an operator has typed is wrong, whatever the state of the cluster. */
public final class InvalidChoiceException extends InvalidRequestException {
    private static final long serialVersionUID = 1L;

    /** The message names the value and what to write instead. */
    public InvalidChoiceException(String message) {
        super(message);
    }
}
