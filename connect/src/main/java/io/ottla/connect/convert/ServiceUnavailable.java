package io.ottla.connect.convert;

import org.apache.kafka.connect.errors.RetriableException;

/** A service that a step needs is down. The record is not at fault, so it is never skipped. */
public final class ServiceUnavailable extends RetriableException {
    private static final long serialVersionUID = 1L;
    /** Wraps the client's error. */
    public ServiceUnavailable(Throwable cause) {
        super(cause.getMessage(), cause);
    }
}
