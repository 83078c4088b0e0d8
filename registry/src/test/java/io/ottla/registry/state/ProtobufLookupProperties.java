package io.ottla.registry.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.schemas.SchemaType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A producer finds its file, although another registry has stored the declarations in another order. */
class ProtobufLookupProperties {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileIsFoundInEveryOrderThatMeansTheSame(boolean normalize) {
        for (int seed = 0; seed < 100; seed++) {
            Random order = new Random(~seed);
            UnaryOperator<List<String>> shuffled = items -> {
                List<String> copy = new ArrayList<>(items);
                Collections.shuffle(copy, order);
                return copy;
            };
            UnaryOperator<List<String>> oneofLast = items -> items.stream()
                    .sorted(Comparator.comparing(item -> item.startsWith("oneof")))
                    .toList();
            Model model = new Model();
            model.store("s", 7, file(seed, normalize ? shuffled : oneofLast));

            assertThat(model.find("s", file(seed, items -> items), normalize).id())
                    .as("seed %d", seed)
                    .isEqualTo(7);
        }
    }

    /** The seed chooses the declarations. {@code order} gets each list of them whose order means nothing. */
    private static SchemaContent file(int seed, UnaryOperator<List<String>> order) {
        Random random = new Random(seed);
        List<String> imports = Stream.of("any", "empty", "duration")
                .filter(name -> random.nextBoolean())
                .map("import 'google/protobuf/%s.proto';"::formatted)
                .toList();
        List<String> constants = IntStream.range(1, 1 + random.nextInt(4))
                .mapToObj(number -> "C" + number + " = " + number + ";")
                .toList();
        return SchemaContent.of(
                SchemaType.PROTOBUF,
                "syntax = 'proto3'; " + String.join(" ", order.apply(imports)) + message(0, random, order)
                        + " enum E { C0 = 0; " + String.join(" ", order.apply(constants)) + " }");
    }

    private static String message(int depth, Random random, UnaryOperator<List<String>> order) {
        List<String> members = new ArrayList<>();
        int oneof = random.nextInt(6);
        for (int number = 1; number <= 5; number++) {
            String field = "int32 f" + number + " = " + number + ";";
            members.add(
                    number == oneof
                            ? "oneof choice { " + field + " }"
                            : List.of(field, "optional " + field, "repeated " + field, "reserved " + number + ";")
                                    .get(random.nextInt(4)));
        }
        String nested = depth < 2 && random.nextBoolean() ? message(depth + 1, random, order) : "";
        return " message M" + depth + " { " + String.join(" ", order.apply(members)) + nested + " }";
    }
}
