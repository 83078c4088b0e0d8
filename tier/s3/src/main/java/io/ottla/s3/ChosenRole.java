package io.ottla.s3;

import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.utils.IoUtils;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The role that the environment names for this process, such as a pod's. The SDK's chain would go on to the machine's role after one
 * failure, and keep that until a restart.
 */
record ChosenRole(String kind, AwsCredentialsProvider provider) implements AwsCredentialsProvider, SdkAutoCloseable {
    /** The role has given no credentials, perhaps only for a while. */
    static final class Unavailable extends RuntimeException {
        Unavailable(String kind, RuntimeException cause) {
            super("the " + kind + " has given no credentials: " + cause.getMessage(), cause);
        }
    }

    /** Empty if the environment names no role, or has keys, which come first in the chain. */
    static Optional<AwsCredentialsProvider> ofEnvironment() {
        if (isSet(SdkSystemSetting.AWS_ACCESS_KEY_ID)) {
            return Optional.empty();
        }
        if (isSet(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE)) {
            return Optional.of(new ChosenRole("web identity", WebIdentityTokenFileCredentialsProvider.create()));
        }
        return isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI)
                        || isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI)
                ? Optional.of(new ChosenRole("container's role", ContainerCredentialsProvider.create()))
                : Optional.empty();
    }

    private static boolean isSet(SdkSystemSetting setting) {
        return setting.getStringValue().filter(value -> !value.isBlank()).isPresent();
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return provider.resolveCredentials();
        } catch (RuntimeException e) {
            throw new Unavailable(kind, e);
        }
    }

    @Override
    public void close() {
        IoUtils.closeIfCloseableV2(provider, null);
    }
}
