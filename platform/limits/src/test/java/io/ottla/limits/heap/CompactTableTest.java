package io.ottla.limits.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CompactTableTest {
    private static final class Key extends CompactTable.Row {
        private final long number;

        Key(long number) {
            this.number = number;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && key.number == number;
        }

        @Override
        public int hashCode() {
            return hashOf(number);
        }
    }

    @Test
    void behavesLikeALinkedSetWhileItGrowsAndShrinks() {
        Random random = new Random(1);
        CompactTable<Key> table = new CompactTable<>();
        Set<Long> model = new LinkedHashSet<>();
        for (int step = 1; step <= 100_000; step++) {
            long number = random.nextInt(3_000);
            Key found = table.find(new Key(number));
            assertThat(found != null).isEqualTo(model.remove(number));
            if (found == null) {
                table.add(new Key(number));
                model.add(number);
            } else if (random.nextBoolean()) {
                table.moveToEnd(found);
                model.add(number);
            } else {
                table.remove(new Key(number));
            }
            if (step % 5_000 == 0) {
                table.removeWhile(key -> true, key -> key.number % 5 != 0);
                model.removeIf(kept -> kept % 5 != 0);
                assertThat(table.all().stream().map(key -> key.number)).containsExactlyElementsOf(model);
            }
        }
    }
}
