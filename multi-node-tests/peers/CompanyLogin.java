package com.example;

import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;

/** A callback handler from Kafka's libs folder. It alone knows the password, and prints in which process it runs. */
public final class CompanyLogin implements AuthenticateCallbackHandler {
    @Override
    public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
        // Handlers for managed clusters derive their audience from the address.
        if (((List<?>) settings.get("bootstrap.servers")).isEmpty()) {
            throw new IllegalArgumentException("no address");
        }
        System.err.println(
                "CompanyLogin runs in process " + ProcessHandle.current().pid() + ".");
    }

    @Override
    public void handle(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                name.setName("connect");
            } else if (callback instanceof PasswordCallback password) {
                password.setPassword("from-the-vault".toCharArray());
            }
        }
    }

    @Override
    public void close() {}
}
