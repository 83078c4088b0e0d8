package io.ottla.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"domainRules":[{"type":"ENCRYPT"}]}                      | true  | true
        {"encodingRules":[{"type":"ENCRYPT_PAYLOAD"}]}            | true  | true
        {"domainRules":[{"type":"CEL","mode":"WRITE"}]}           | true  | false
        {"domainRules":[{"type":"CEL","disabled":true}]}          | false | false
        {"domainRules":[{"type":"CEL","onFailure":"NONE,ERROR"}]} | false | true
        {"domainRules":[{"type":"ENCRYPT","onFailure":"NONE"}]}   | true  | false
        {"domainRules":[{"type":"CEL"}],"enableAt":"GATEWAY"}     | false | false
        {"migrationRules":[{"type":"JSONATA","mode":"UPGRADE"}]}  | false | false
        """)
    void findsTheRulesThatAClientMustExecute(String rules, boolean write, boolean read) {
        assertThat(DataRules.WRITE
                        .firstRequired(JsonText.parse(rules), Map.of())
                        .isPresent())
                .isEqualTo(write);
        assertThat(DataRules.READ.firstRequired(JsonText.parse(rules), Map.of()).isPresent())
                .isEqualTo(read);
    }
}
