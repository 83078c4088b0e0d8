package io.ottla.server.cli.cluster;

import io.ottla.server.address.HostAndPort;
import io.ottla.server.certificates.CertificateAuthority;
import io.ottla.server.certificates.Invitation;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.output.Console;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla cluster invite}. */
@Command(name = "invite", description = "Print a one-time join token and certify the node that brings it.")
final class ClusterInviteCommand implements Callable<Integer> {
    private static final long VALID_MINUTES = 60;

    private final Console console;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The folder of the CA (default: " + ClusterCertificatesCommand.DEFAULT_DIR + ").")
    private Path dir = Path.of(ClusterCertificatesCommand.DEFAULT_DIR);

    @Option(
            names = "--listen",
            required = true,
            paramLabel = "HOST:PORT",
            description = "An address of this machine that the new node can reach. Port 0 takes a free one.")
    private String listen;

    @Parameters(paramLabel = "NODE", description = "The new node's host names and IP addresses, separated by commas.")
    private String node;

    ClusterInviteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (Invitation invitation =
                Invitation.open(CertificateAuthority.open(dir), List.of(node.split(",", -1)), address())) {
            console.out().println(invitation.token().text());
            console.err()
                    .println("Put the token in a file on the new node. Start the node within " + VALID_MINUTES
                            + " minutes with ottla.cluster.join.token.file and ottla.cluster.certificates set.");
            console.err().flush();
            InetAddress joined = invitation.redeemed().toCompletableFuture().get(VALID_MINUTES, TimeUnit.MINUTES);
            console.err().println("Issued the certificate to " + joined.getHostAddress() + ".");
            return 0;
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandFailure("cannot listen on " + listen + " (" + e.getMessage() + "): change --listen", e);
        } catch (ExecutionException e) {
            throw new CommandFailure("no certificate was delivered (" + e.getCause() + "): run the command again", e);
        } catch (TimeoutException e) {
            throw new CommandFailure("the token expired unused: run the command again", e);
        }
    }

    private HostAndPort address() {
        HostAndPort address = HostAndPort.parse(listen);
        if (address.isWildcard()) {
            throw new CommandFailure("--listen becomes part of the token: name a host that the new node can reach");
        }
        return address;
    }
}
