package io.ottla.protocol.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file of keys and certificates. The first byte says whether the rest is that file, or the DER of a block with one of the labels.
 *
 * <p>Findings: an exception other than {@link GeneralSecurityException}.
 */
public final class PemTarget implements FuzzTarget {
    private static final Path SAMPLES = Path.of("../../protocol/src/test/resources/io/ottla/protocol/tls");
    private static final List<String> FILES = List.of(
            "rsa.crt",
            "ec.crt",
            "trusted.crt",
            "bundle.p7b",
            "rsa.key",
            "ec.key",
            "rsa-pkcs1.key",
            "rsa-pkcs1-aes.key",
            "ec-sec1-des3.key",
            "ec-aes.key",
            "ec-des3.key",
            "ec-pbes1.key");
    private static final List<String> LABELS = List.of(
            "", "CERTIFICATE", "PKCS7", "PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY", "ENCRYPTED PRIVATE KEY");
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([^-]+)-----([^-]+)-----END");

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (String name : FILES) {
            String text = Files.readString(SAMPLES.resolve(name));
            seeds.add(FuzzTarget.input(0, text.getBytes(UTF_8)));
            BLOCK.matcher(text)
                    .results()
                    .filter(block -> LABELS.contains(block.group(1)))
                    .forEach(block -> seeds.add(FuzzTarget.input(
                            LABELS.indexOf(block.group(1)),
                            Base64.getMimeDecoder().decode(block.group(2)))));
        }
        String pair = Files.readString(SAMPLES.resolve("ec.key")) + Files.readString(SAMPLES.resolve("ec.crt"));
        seeds.add(FuzzTarget.input(0, pair.replace("\n", "\\n").getBytes(StandardCharsets.UTF_16)));
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) {
        String label = LABELS.get(FuzzTarget.choice(input) % LABELS.size());
        byte[] content = FuzzTarget.content(input);
        String text = label.isEmpty() ? TlsFiles.pem(content).orElse("") : Pem.block(label, content);
        boolean accepted = false;
        List<X509Certificate> certificates = List.of();
        try {
            certificates = Pem.certificates(text);
            accepted = true;
        } catch (GeneralSecurityException refused) {
            assertThat(refused).message().isNotEmpty();
        }
        try {
            PrivateKey key = Pem.privateKey(text, Optional.of("secret"));
            accepted = true;
            Certificates.chain(key, certificates);
        } catch (GeneralSecurityException refused) {
            assertThat(refused).message().isNotEmpty();
        }
        return accepted;
    }

    /** Each round of a key derivation allocates, and an input may ask for millions. */
    @Override
    public long maxAllocatedBytes() {
        return 256L << 20;
    }
}
