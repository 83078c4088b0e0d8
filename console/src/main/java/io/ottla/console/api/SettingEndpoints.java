package io.ottla.console.api;

import io.ottla.admin.Settings;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclOperation;

/** The settings and log levels of nodes, as {@code ottla setting} has them. Without a node, they are the whole cluster's. */
record SettingEndpoints(Backend backend) {
    record Listed(List<Settings.Setting> data, boolean editable) {}

    List<Endpoint> all() {
        return List.of(
                backend.get("/settings", "List the settings of a node or of the cluster", this::list)
                        .asking("node", "loggers")
                        .answering("ConsoleNodeSettings")
                        .needs(Right.to(AclOperation.DESCRIBE_CONFIGS, call -> AclResource.CLUSTER)),
                ChangeRequest.post(backend, "/settings", "Set a value, or unset it with null", SettingEndpoints::change)
                        .taking("ConsoleSettingChange")
                        .needs(Right.to(AclOperation.ALTER_CONFIGS, call -> AclResource.CLUSTER)));
    }

    private Listed list(Call call) {
        Optional<Integer> node = call.queryNumber("node").map(id -> {
            if (id < 0 || id > Integer.MAX_VALUE) {
                throw HttpError.of(400, "The query parameter node must be the id of a node");
            }
            return id.intValue();
        });
        boolean loggers = Parameters.flag(call, "loggers");
        return new Listed(
                backend.withAdmin(call, admin -> settings(admin, node, loggers).list()),
                call.rights().may(AclOperation.ALTER_CONFIGS, AclResource.CLUSTER));
    }

    private static Object change(Admin admin, ChangeRequest request) {
        Settings settings = settings(
                admin,
                request.has("node") ? Optional.of(request.number("node")) : Optional.empty(),
                request.flag("loggers"));
        if (!request.has("value")) {
            settings.unset(List.of(request.text("name")));
            return ChangeRequest.DONE;
        }
        List<String> warnings = settings.withoutEffect(List.of(request.text("name")));
        settings.set(Map.of(request.text("name"), request.anyText("value")));
        return warnings.isEmpty() ? ChangeRequest.DONE : Map.of("done", true, "warnings", warnings);
    }

    private static Settings settings(Admin admin, Optional<Integer> node, boolean loggers) {
        if (loggers) {
            return Settings.ofLoggers(
                    admin, node.orElseThrow(() -> HttpError.of(400, "Log levels belong to one node; name it")));
        }
        return node.map(id -> Settings.ofNode(admin, id)).orElseGet(() -> Settings.ofCluster(admin));
    }
}
