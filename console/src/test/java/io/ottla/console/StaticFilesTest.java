package io.ottla.console;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class StaticFilesTest {
    private static final String APP = "/console/static/app.js";
    private static final URI EDITOR = URI.create("/console/static/widgets/codemirror.js");
    private static final Pattern REFERENCE = Pattern.compile("(?:src=\"|href=\"| from '|import\\(')([\\w./-]+)");

    @Test
    void everyReferencedFileExistsAndAllFitTheBudget() {
        Set<URI> seen = new HashSet<>(Set.of(EDITOR));
        assertThat(compressedBytes(URI.create("/"), seen)).isLessThan(155_000);
        assertThat(seen).hasSizeGreaterThan(30);
    }

    @Test
    void theEditorFindsAllItsModulesInTheJar() {
        Set<URI> seen = new HashSet<>();
        assertThat(compressedBytes(EDITOR, seen)).isLessThan(300_000);
        assertThat(seen).contains(URI.create("/console/static/modules/marijn__find-cluster-break.js"));
        assertThat(LibraryModules.linked("import elt from 'crelt';\nimport { A } from '@lezer/common';\n// from 'a';"))
                .isEqualTo("import elt from './crelt.js';\nimport { A } from './lezer__common.js';\n// from 'a';");
    }

    private static int compressedBytes(URI file, Set<URI> seen) {
        if (!seen.add(file)) {
            return 0;
        }
        HttpResponse plain = get(file.toString(), "Accept-Encoding", "gzip;q=0");
        assertThat(plain.status().intValue()).as(file.toString()).isEqualTo(200);
        int own = ((HttpEntity.Strict)
                        get(file.toString(), "Accept-Encoding", "br, gzip").entity())
                .getData()
                .size();
        return own
                + REFERENCE
                        .matcher(((HttpEntity.Strict) plain.entity()).getData().utf8String())
                        .results()
                        .mapToInt(match -> compressedBytes(file.resolve(match.group(1)), seen))
                        .sum();
    }

    @Test
    void anUnchangedFileIsNotSentAgain() {
        HttpResponse first = get(APP, "If-None-Match", "\"old\"");
        assertThat(first.status().intValue()).isEqualTo(200);
        assertThat(get(
                                APP,
                                "If-None-Match",
                                first.getHeader("ETag").orElseThrow().value())
                        .status()
                        .intValue())
                .isEqualTo(304);
    }

    @Test
    void servesNothingElseFromTheClassPath() {
        for (String name : List.of("", "core", "missing.js", "..%2Fschemas%2Fviews.json", "core%2F..%2Fapp.js")) {
            assertThat(get("/console/static/" + name, "Accept", "*/*").status().intValue())
                    .as(name)
                    .isEqualTo(404);
        }
    }

    private static HttpResponse get(String path, String header, String value) {
        return StaticFiles.serve(HttpRequest.GET(path).addHeader(RawHeader.create(header, value)));
    }
}
