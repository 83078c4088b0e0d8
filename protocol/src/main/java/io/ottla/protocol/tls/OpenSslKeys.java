package io.ottla.protocol.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.EncryptionScheme;
import org.bouncycastle.asn1.pkcs.KeyDerivationFunc;
import org.bouncycastle.asn1.pkcs.PBES2Parameters;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;

/**
 * Converts the other forms in which OpenSSL writes private keys to plain PKCS#8. Bouncy Castle parses them. PBES2 uses the
 * JDK's ciphers, because Bouncy Castle offers it through a provider whose creation loads 700 classes in 0.3 s of CPU time.
 */
final class OpenSslKeys {
    private static final Map<ASN1ObjectIdentifier, String> DIGESTS = Map.of(
            PKCSObjectIdentifiers.id_hmacWithSHA1, "SHA1",
            PKCSObjectIdentifiers.id_hmacWithSHA224, "SHA224",
            PKCSObjectIdentifiers.id_hmacWithSHA256, "SHA256",
            PKCSObjectIdentifiers.id_hmacWithSHA384, "SHA384",
            PKCSObjectIdentifiers.id_hmacWithSHA512, "SHA512");

    private static final List<Scheme> SCHEMES = List.of(
            new Scheme("AES-128-CBC", NISTObjectIdentifiers.id_aes128_CBC, "AES", 128),
            new Scheme("AES-192-CBC", NISTObjectIdentifiers.id_aes192_CBC, "AES", 192),
            new Scheme("AES-256-CBC", NISTObjectIdentifiers.id_aes256_CBC, "AES", 256),
            new Scheme("DES-EDE3-CBC", PKCSObjectIdentifiers.des_EDE3_CBC, "DESede", 192));

    private record Scheme(String name, ASN1ObjectIdentifier oid, String algorithm, int keyBits) {}

    private OpenSslKeys() {}

    /** An {@code RSA PRIVATE KEY} (PKCS#1). */
    static byte[] fromRsa(byte[] der) throws IOException {
        AlgorithmIdentifier rsa = new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);
        return new PrivateKeyInfo(rsa, RSAPrivateKey.getInstance(der)).getEncoded();
    }

    /** An {@code EC PRIVATE KEY} (SEC 1). */
    static byte[] fromEc(byte[] der) throws IOException {
        ECPrivateKey key = ECPrivateKey.getInstance(der);
        return new PrivateKeyInfo(
                        new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()), key)
                .getEncoded();
    }

    /** An {@code ENCRYPTED PRIVATE KEY} (RFC 8018). The JDK by itself reads only some of its schemes. */
    static byte[] fromEncrypted(byte[] der, String password) throws GeneralSecurityException, IOException {
        EncryptedPrivateKeyInfo info = EncryptedPrivateKeyInfo.getInstance(der);
        if (!info.getEncryptionAlgorithm().getAlgorithm().equals(PKCSObjectIdentifiers.id_PBES2)) {
            var old = new javax.crypto.EncryptedPrivateKeyInfo(der);
            SecretKeyFactory keys = SecretKeyFactory.getInstance(old.getAlgName());
            return old.getKeySpec(keys.generateSecret(new PBEKeySpec(password.toCharArray())))
                    .getEncoded();
        }
        PBES2Parameters parameters =
                PBES2Parameters.getInstance(info.getEncryptionAlgorithm().getParameters());
        EncryptionScheme encryption = parameters.getEncryptionScheme();
        Scheme scheme = scheme(known -> known.oid().equals(encryption.getAlgorithm()));
        Cipher cipher = Cipher.getInstance(scheme.algorithm() + "/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                deriveKey(parameters.getKeyDerivationFunc(), scheme, password),
                new IvParameterSpec(
                        ASN1OctetString.getInstance(encryption.getParameters()).getOctets()));
        return cipher.doFinal(info.getEncryptedData());
    }

    /** Decrypts a key that has a {@code DEK-Info} header. It is then an RSA or EC key. */
    static byte[] decrypt(String cipher, byte[] iv, byte[] encrypted, String password)
            throws GeneralSecurityException, IOException {
        Scheme scheme = scheme(known -> known.name().equals(cipher));
        // OpenSSL hashes the password's UTF-8 bytes, and Bouncy Castle takes one byte from each character.
        char[] bytes = new String(password.getBytes(UTF_8), StandardCharsets.ISO_8859_1).toCharArray();
        return new BcPEMDecryptorProvider(bytes).get(scheme.name()).decrypt(encrypted, iv);
    }

    private static SecretKeySpec deriveKey(KeyDerivationFunc function, Scheme scheme, String password)
            throws GeneralSecurityException {
        if (!function.getAlgorithm().equals(PKCSObjectIdentifiers.id_PBKDF2)) {
            throw new NoSuchAlgorithmException("the key derivation is not PBKDF2");
        }
        PBKDF2Params parameters = PBKDF2Params.getInstance(function.getParameters());
        String digest = DIGESTS.getOrDefault(parameters.getPrf().getAlgorithm(), "Unknown");
        PBEKeySpec spec = new PBEKeySpec(
                password.toCharArray(),
                parameters.getSalt(),
                parameters.getIterationCount().intValueExact(),
                scheme.keyBits());
        return new SecretKeySpec(
                SecretKeyFactory.getInstance("PBKDF2WithHmac" + digest)
                        .generateSecret(spec)
                        .getEncoded(),
                scheme.algorithm());
    }

    private static Scheme scheme(Predicate<Scheme> wanted) throws NoSuchAlgorithmException {
        return SCHEMES.stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow(() -> new NoSuchAlgorithmException("the cipher is not AES or 3DES in CBC mode"));
    }
}
