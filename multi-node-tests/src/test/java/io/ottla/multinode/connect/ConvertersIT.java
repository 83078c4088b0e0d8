package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.NodeExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The registry's converters from a source to a sink, in a worker process of the built jar. */
class ConvertersIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.with(settings -> settings.with("ottla.connect.heap", "192m"));

    private final ConnectClient api =
            new ConnectClient(NODE.process().addresses().http());

    @BeforeAll
    static void installPlugins() throws IOException {
        Plugins.installFileConnectors(Plugins.of(NODE.process()));
    }

    @ParameterizedTest
    @CsvSource({
        "AVRO, io.ottla.connect.convert.avro.AvroConverter",
        "PROTOBUF, io.ottla.connect.convert.protobuf.ProtobufConverter",
        "JSON, io.ottla.connect.convert.json.JsonSchemaConverter"
    })
    void carriesAStruct(String format, String converter, @TempDir Path dir) throws IOException {
        FileCopy copy = FileCopy.create(NODE.bootstrap(), format, dir);
        Map<String, String> source = copy.source(
                "transforms=wrap",
                "transforms.wrap.type=org.apache.kafka.connect.transforms.HoistField$Value",
                "transforms.wrap.field=line");
        copy.append("one", "two");

        create(format + "-source", source, converter);
        create(format + "-sink", copy.sink(), converter);

        copy.awaitSink("Struct{line=one}", "Struct{line=two}");
        assertThat(api.get("/subjects/" + format + "-value/versions/1")
                        .body()
                        .path("schemaType")
                        .asText("AVRO"))
                .isEqualTo(format);
    }

    private void create(String name, Map<String, String> config, String converter) {
        config.put("value.converter", converter);
        api.create(name, config);
    }
}
