package io.ottla.server.cli.records;

import io.ottla.records.codec.DescribedMessage;
import io.ottla.schemas.UnfitData;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.UsageError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for Protobuf records that name no schema of a registry. */
final class DescriptorOptions {
    private static final int MAX_BYTES = 32 << 20;

    @Option(
            names = "--descriptor-file",
            paramLabel = "FILE",
            description =
                    "Values are plain Protobuf messages of this file, which 'protoc --include_imports -o FILE' writes.")
    private @Nullable Path file;

    @Option(names = "--key-message", paramLabel = "NAME", description = "Keys are this message of the descriptor file.")
    private @Nullable String keyMessage;

    boolean isGiven() {
        if (file == null && keyMessage != null) {
            throw new UsageError("--key-message needs --descriptor-file");
        }
        return file != null;
    }

    /** Whether keys or values are messages of the file. Beside {@code --key-message}, values are so only if they have a name too. */
    boolean covers(boolean key, @Nullable String valueMessage) {
        return isGiven() && (key ? keyMessage != null : keyMessage == null || valueMessage != null);
    }

    /** The message of keys or values. */
    Optional<DescribedMessage> message(boolean key, @Nullable String valueMessage) {
        if (!covers(key, valueMessage) || file == null) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.of(new DescribedMessage(in.readNBytes(MAX_BYTES), key ? keyMessage : valueMessage));
        } catch (IOException e) {
            throw new CommandFailure("cannot read --descriptor-file: " + FailureMessages.of(e), e);
        } catch (UnfitData e) {
            throw new UsageError("--descriptor-file " + file + ": " + e.getMessage(), e);
        }
    }
}
