package io.ottla.console.api;

import io.ottla.admin.transaction.OpenTransactions;
import io.ottla.admin.transaction.Transactions;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Right;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** Transactions, as {@code ottla transaction} has them. The brokers check the caller's rights. */
record TransactionEndpoints(Backend backend) {
    List<Endpoint> all() {
        return List.of(
                backend.get("/transactions", "List the transactions that coordinators know", this::list)
                        .asking("all", "search", "page", "page_size")
                        .answering("ConsoleTransactions")
                        .needs(Right.NONE),
                backend.get("/transactions/open", "Search the partitions for open transactions", this::search)
                        .answering("ConsoleOpenTransactions")
                        .needs(Right.NONE),
                ChangeRequest.post(backend, "/transactions/abort", "Abort a transaction", TransactionEndpoints::abort)
                        .taking("ConsoleAbort")
                        .needs(Right.NONE));
    }

    private Page<Transactions.Transaction> list(Call call) {
        boolean all = Parameters.flag(call, "all");
        return backend.withAdmin(call, admin -> {
            Transactions transactions = new Transactions(admin);
            Page<String> ids = Page.of(
                    call,
                    (all ? transactions.ids() : transactions.unfinishedIds())
                            .stream().filter(Parameters.search(call)).toList());
            return new Page<>(transactions.describe(ids.data()), ids.total(), ids.page(), ids.pageSize());
        });
    }

    private OpenTransactions.Search search(Call call) {
        long oldMs = System.currentTimeMillis() - OpenTransactions.HANGS_AFTER.toMillis();
        return backend.withAdmin(call, admin -> new OpenTransactions(admin).search(null, oldMs));
    }

    private static Object abort(Admin admin, ChangeRequest request) {
        if (request.has("transactional_id")) {
            Transactions transactions = new Transactions(admin);
            transactions.abort(transactions.open(request.text("transactional_id")));
        } else {
            new OpenTransactions(admin)
                    .abort(
                            new TopicPartition(request.text("topic"), request.number("partition")),
                            request.offset("start_offset"));
        }
        return ChangeRequest.DONE;
    }
}
