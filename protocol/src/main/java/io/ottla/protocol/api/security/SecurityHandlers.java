package io.ottla.protocol.api.security;

import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import java.util.List;

/** The handlers of the APIs for ACLs, SCRAM users, quotas and delegation tokens. */
public final class SecurityHandlers {
    private SecurityHandlers() {}

    /** The handlers of a node. */
    public static List<ApiHandler<?, ?>> create(Broker broker) {
        return List.of(
                new DescribeAclsHandler(broker),
                new CreateAclsHandler(broker),
                new DeleteAclsHandler(broker),
                new DescribeUserScramCredentialsHandler(broker),
                new AlterUserScramCredentialsHandler(broker),
                new DescribeClientQuotasHandler(broker),
                new AlterClientQuotasHandler(broker),
                new CreateDelegationTokenHandler(broker),
                new RenewDelegationTokenHandler(broker),
                new ExpireDelegationTokenHandler(broker),
                new DescribeDelegationTokenHandler(broker));
    }
}
