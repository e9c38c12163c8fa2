package io.e3fx.node.tls;

import io.e3fx.files.UserFile;
import io.e3fx.pem.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs and verifies JSON web tokens with EdDSA or an algorithm from RFC 7518, section 3. Immutable. */
public sealed interface TokenSigner {
    /** The signature; empty if there is no private key. */
    Optional<byte[]> sign(byte[] content) throws GeneralSecurityException;

    /** Returns whether the signature is valid for the content. May throw instead if the signature is malformed. */
    boolean verifies(byte[] content, byte[] signature) throws GeneralSecurityException;

    /**
     * Reads the keys and checks that they match the method and each other.
     *
     * @param method such as RS256
     * @param publicKey in PEM; optional with an RSA private key, and unused for HMAC
     * @param privateKey in PEM, or the raw HMAC secret
     * @throws IOException with a one-line message for the user
     */
    static TokenSigner read(String method, Optional<Path> publicKey, Optional<Path> privateKey) throws IOException {
        try {
            if (method.startsWith("HS")) {
                byte[] secret = privateKey.isPresent() ? UserFile.read(privateKey.get(), Pem.MAX_BYTES) : new byte[0];
                if (secret.length == 0) {
                    throw new IOException(method + " requires a non-empty priv-key");
                }
                return new Hmac(new SecretKeySpec(secret, "HmacSHA" + method.substring(2)));
            }
            Optional<PrivateKey> signingKey =
                    privateKey.isPresent() ? Optional.of(Pem.privateKey(privateKey.get())) : Optional.empty();
            PublicKey verificationKey =
                    publicKey.isPresent() ? Pem.publicKey(publicKey.get()) : derivePublicKey(signingKey);
            Asymmetric signer = new Asymmetric(method, verificationKey, signingKey);
            signer.check();
            return signer;
        } catch (GeneralSecurityException e) {
            throw new IOException("the keys are not valid for " + method + ": " + e.getMessage(), e);
        }
    }

    private static PublicKey derivePublicKey(Optional<PrivateKey> key) throws GeneralSecurityException, IOException {
        if (key.isPresent() && key.get() instanceof RSAPrivateCrtKey rsa) {
            return KeyFactory.getInstance("RSA")
                    .generatePublic(new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent()));
        }
        throw new IOException("pub-key is missing");
    }

    /** Signs and verifies with a shared secret. The HMAC algorithm is taken from {@code secret}. */
    record Hmac(SecretKeySpec secret) implements TokenSigner {
        @Override
        public Optional<byte[]> sign(byte[] content) throws GeneralSecurityException {
            Mac mac = Mac.getInstance(secret.getAlgorithm());
            mac.init(secret);
            return Optional.of(mac.doFinal(content));
        }

        @Override
        public boolean verifies(byte[] content, byte[] signature) throws GeneralSecurityException {
            return MessageDigest.isEqual(sign(content).orElseThrow(), signature);
        }
    }

    /**
     * Signs with a private key and verifies with its public key.
     *
     * @param method such as RS256
     * @param verificationKey the public key
     * @param signingKey the private key, if this member issues tokens
     */
    record Asymmetric(String method, PublicKey verificationKey, Optional<PrivateKey> signingKey)
            implements TokenSigner {
        @Override
        public Optional<byte[]> sign(byte[] content) throws GeneralSecurityException {
            if (signingKey.isEmpty()) {
                return Optional.empty();
            }
            Signature signer = newSignature();
            signer.initSign(signingKey.get());
            signer.update(content);
            return Optional.of(signer.sign());
        }

        @Override
        public boolean verifies(byte[] content, byte[] signature) throws GeneralSecurityException {
            Signature verifier = newSignature();
            verifier.initVerify(verificationKey);
            verifier.update(content);
            return verifier.verify(signature);
        }

        private void check() throws GeneralSecurityException, IOException {
            newSignature().initVerify(verificationKey);
            byte[] content = {1};
            Optional<byte[]> signature = sign(content);
            if (signature.isPresent() && !verifies(content, signature.get())) {
                throw new IOException("pub-key does not match priv-key");
            }
        }

        private Signature newSignature() throws GeneralSecurityException {
            String bits = method.substring(2);
            return switch (method.substring(0, 2)) {
                case "RS" -> Signature.getInstance("SHA" + bits + "withRSA");
                case "ES" -> Signature.getInstance("SHA" + bits + "withECDSAinP1363Format");
                case "PS" -> {
                    Signature pss = Signature.getInstance("RSASSA-PSS");
                    String digest = "SHA-" + bits;
                    pss.setParameter(new PSSParameterSpec(
                            digest, "MGF1", new MGF1ParameterSpec(digest), Integer.parseInt(bits) / 8, 1));
                    yield pss;
                }
                default -> Signature.getInstance("EdDSA");
            };
        }
    }
}
