package io.ottla.multinode.renewal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** What the reader of a backup can do with the cluster's secret. */
final class JournalCopy {
    private static final Pattern SECRET = Pattern.compile("[A-Za-z0-9+/]{43}=");

    private JournalCopy() {}

    /** Every secret that a journal has held. */
    static List<String> secrets(Path journal) throws IOException {
        return SECRET.matcher(Files.readString(journal, ISO_8859_1))
                .results()
                .map(found -> found.group())
                .distinct()
                .toList();
    }

    /** The header by which a node of 4704f9f0 passes on a GET in the name of a principal. */
    static String passedOn(String secret, String path, String principal) throws GeneralSecurityException {
        String claim = System.currentTimeMillis() + " " + principal;
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Base64.getDecoder().decode(secret), "HmacSHA256"));
        for (String part : List.of("call", "GET", path, "", claim)) {
            mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length()).array());
            mac.update(part.getBytes(UTF_8));
        }
        Base64.Encoder text = Base64.getUrlEncoder().withoutPadding();
        return text.encodeToString(claim.getBytes(UTF_8)) + "." + text.encodeToString(mac.doFinal());
    }
}
