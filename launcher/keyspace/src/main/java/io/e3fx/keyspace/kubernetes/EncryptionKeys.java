package io.e3fx.keyspace.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.UserFiles;
import io.e3fx.keyspace.kubernetes.Decryption.Cause;
import io.e3fx.keyspace.syntax.Formats;
import io.e3fx.keyspace.task.Messages;
import io.e3fx.kubernetes.JsonTree;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/** The keys of an API server's {@code EncryptionConfiguration}. They exist only in memory, and no message has them. Immutable. */
public final class EncryptionKeys {

    public static final EncryptionKeys NONE = new EncryptionKeys(List.of());

    private static final List<String> PROVIDERS = List.of("aescbc", "aesgcm", "secretbox");
    private static final int CBC_IV_BYTES = 16;
    private static final int GCM_NONCE_BYTES = 12;
    private static final int GCM_TAG_BITS = 128;

    /** The file is not a usable configuration. */
    public static final class InvalidException extends Exception {
        private final String name;
        private final String argument;

        private InvalidException(String name, String argument) {
            super(name);
            this.name = name;
            this.argument = argument;
        }

        public String describe(Messages texts) {
            return texts.get("encryption.file." + name, argument);
        }
    }

    private static final class Secret {
        final String provider;
        final Bytes header;
        final byte[] bytes;

        Secret(String provider, String name, byte[] bytes) {
            this.provider = provider;
            this.header = Bytes.of("k8s:enc:" + provider + ":v1:" + name + ":");
            this.bytes = bytes;
        }
    }

    private final List<Secret> secrets;

    private EncryptionKeys(List<Secret> secrets) {
        this.secrets = List.copyOf(secrets);
    }

    /** Reads a configuration in YAML or JSON. Its lists of resources are ignored, because each value names its key. */
    public static EncryptionKeys read(Path file) throws InvalidFileException, InvalidException {
        Fields configuration = new Fields(parse(UserFiles.text(file)));
        if (!List.of("EncryptionConfiguration", "EncryptionConfig").contains(configuration.text("kind"))) {
            throw new InvalidException("kind", "");
        }
        List<Secret> secrets = new ArrayList<>();
        for (Fields resource : configuration.list("resources")) {
            for (Fields provider : resource.list("providers")) {
                addKeys(provider, secrets);
            }
        }
        return new EncryptionKeys(secrets);
    }

    private static void addKeys(Fields provider, List<Secret> secrets) throws InvalidException {
        for (String name : PROVIDERS) {
            for (Fields key : provider.at(name).list("keys")) {
                secrets.add(new Secret(name, key.text("name"), secret(name, key)));
            }
        }
    }

    private static Object parse(String text) throws InvalidException {
        Optional<Object> json = JsonTree.read(text.getBytes(UTF_8));
        try {
            return json.isPresent()
                    ? json.get()
                    : Objects.requireNonNullElse(
                            new Load(LoadSettings.builder()
                                            .setSchema(new FailsafeSchema())
                                            .setTagConstructors(Map.of(Tag.NULL, _ -> ""))
                                            .build())
                                    .loadFromString(text),
                            "");
        } catch (YamlEngineException failure) {
            // The parser's own message quotes the line, which may be a key.
            throw new InvalidException(
                    "syntax",
                    Integer.toString(Formats.invalid(failure, () -> new StringReader(text))
                            .line()));
        }
    }

    private static byte[] secret(String provider, Fields key) throws InvalidException {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(key.text("secret").strip());
        } catch (IllegalArgumentException _) {
            throw new InvalidException("base64", key.text("name"));
        }
        List<Integer> lengths = provider.equals("secretbox") ? List.of(32) : List.of(16, 24, 32);
        if (!lengths.contains(bytes.length)) {
            throw new InvalidException("length", key.text("name"));
        }
        return bytes;
    }

    /** Returns these keys and the others, for values from before and after a rotation. */
    public EncryptionKeys and(EncryptionKeys other) {
        return new EncryptionKeys(
                Stream.concat(secrets.stream(), other.secrets.stream()).toList());
    }

    /** Returns the decrypted value, or the stored one if it is not encrypted or cannot be opened. */
    public Bytes reveal(Key key, Bytes stored) {
        return open(key, stored) instanceof Decryption.Plain(Bytes value) ? value : stored;
    }

    /** Opens the value that is stored under this key. Names may repeat, so every key that has its header is tried. */
    public Decryption open(Key key, Bytes stored) {
        Optional<EncryptedValue> header = EncryptedValue.of(stored);
        if (header.isEmpty()) {
            return new Decryption.Plain(stored);
        }
        Cause cause = whyNoKey(header.get());
        for (Secret secret : secrets) {
            if (!stored.startsWith(secret.header)) {
                continue;
            }
            byte[] sealed = stored.slice(secret.header.size(), stored.size()).toArray();
            // A wrong CBC key gives valid padding once in 300 tries, so the result must also be an object.
            Optional<Bytes> plain = decrypt(secret, key, sealed)
                    .map(Bytes::of)
                    .filter(value -> KubernetesObject.of(value).isPresent());
            if (plain.isPresent()) {
                return new Decryption.Plain(plain.get());
            }
            cause = header.get().begins(secret.header) ? Cause.WRONG_KEY : cause;
        }
        return new Decryption.Failed(cause, header.get());
    }

    private Cause whyNoKey(EncryptedValue header) {
        if (header.provider().equals("kms")) {
            return Cause.KMS;
        }
        if (!PROVIDERS.contains(header.provider())) {
            return Cause.UNKNOWN_PROVIDER;
        }
        return equals(NONE) ? Cause.NO_CONFIGURATION : Cause.MISSING_KEY;
    }

    private static Optional<byte[]> decrypt(Secret secret, Key key, byte[] sealed) {
        if (secret.provider.equals("secretbox")) {
            return SecretBox.open(secret.bytes, sealed);
        }
        boolean isGcm = secret.provider.equals("aesgcm");
        int start = isGcm ? GCM_NONCE_BYTES : CBC_IV_BYTES;
        if (sealed.length < start + CBC_IV_BYTES) {
            return Optional.empty();
        }
        try {
            Cipher cipher = Cipher.getInstance(isGcm ? "AES/GCM/NoPadding" : "AES/CBC/PKCS5Padding");
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    new SecretKeySpec(secret.bytes, "AES"),
                    isGcm
                            ? new GCMParameterSpec(GCM_TAG_BITS, sealed, 0, start)
                            : new IvParameterSpec(sealed, 0, start));
            if (isGcm) {
                cipher.updateAAD(key.bytes().toArray());
            }
            return Optional.of(cipher.doFinal(sealed, start, sealed.length - start));
        } catch (GeneralSecurityException _) {
            return Optional.empty();
        }
    }
}
