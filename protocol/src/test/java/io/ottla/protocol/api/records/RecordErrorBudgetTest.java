package io.ottla.protocol.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.partition.AppendReply;
import io.ottla.storage.append.RecordError;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class RecordErrorBudgetTest {
    @Test
    void aResponseListsSoManyWrongRecordsInAllAndOneForEachFurtherPartition() {
        RecordErrorBudget budget = new RecordErrorBudget();

        List<Integer> listed = Stream.of(RecordErrorBudget.MAX_RECORDS - 5, 10_000, 10_000, 0)
                .map(wrong -> new AppendReply.Refused(
                        Errors.INVALID_TIMESTAMP, "", Collections.nCopies(wrong, new RecordError(0, "too late")), -1))
                .map(refused -> ((AppendReply.Refused) budget.within(refused))
                        .recordErrors()
                        .size())
                .toList();

        assertThat(listed).containsExactly(RecordErrorBudget.MAX_RECORDS - 5, 5, 1, 0);
    }
}
