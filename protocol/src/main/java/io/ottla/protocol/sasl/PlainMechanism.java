package io.ottla.protocol.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** SASL PLAIN (RFC 4616). */
record PlainMechanism(PasswordLogin passwords) implements Mechanism {
    @Override
    public Conversation start(InetAddress client, Optional<X509Certificate> peer) {
        return new Conversation() {
            private Optional<Login> login = Optional.empty();

            @Override
            public byte[] respond(byte[] message) throws LoginFailure {
                String[] fields = new String(message, UTF_8).split("\0", 4);
                if (fields.length != 3 || fields[1].isEmpty() || fields[2].isEmpty()) {
                    throw new LoginFailure("the PLAIN message lacks a user name or password");
                }
                if (!fields[0].isEmpty() && !fields[0].equals(fields[1])) {
                    throw new LoginFailure("the authorization id differs from the user name " + fields[1]);
                }
                login = Optional.of(passwords.check(fields[1], fields[2], peer));
                return new byte[0];
            }

            @Override
            public Optional<Login> login() {
                return login;
            }
        };
    }

    @Override
    public String failureMessage() {
        return "Authentication failed: Invalid username or password";
    }

    @Override
    public boolean knows(Login login) {
        return passwords.knows(login.principal().getName());
    }
}
