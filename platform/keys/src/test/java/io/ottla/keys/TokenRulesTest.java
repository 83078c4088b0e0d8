package io.ottla.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jose4j.jwt.JwtClaims;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenRulesTest {
    private static final TokenRules NAMED = TokenRules.of(Map.of(
            "ottla.token.user.claim", "login",
            "ottla.token.user.prefix", "sso:",
            "ottla.token.groups.claim", "realm.roles",
            "ottla.http.oidc.client.id", "console"));

    @Test
    void namesTheSubjectAndNoGroupsByDefault() throws Exception {
        assertThat(identify(TokenRules.DEFAULT, "'sub':'f81d','login':'carol','groups':['ops']"))
                .isEqualTo("User:f81d");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'realm':{'roles':['ops','a b,c','']} | Groups:a+b%2Cc,ops User:sso:admin",
                "'realm.roles':'ops' | Groups:ops User:sso:admin",
                "'realm':{'roles':[]} | User:sso:admin",
                "'realm':'none' | Groups:? User:sso:admin",
                "'realm.roles':['?'] | Groups:%3F User:sso:admin",
                "'realm.roles':[],'azp':'job' | User:sso:admin",
                "'realm.roles':[],'azp':'job','nonce':'n','typ':'Bearer' | User:sso:admin",
                "'realm.roles':[],'azp':'job','nonce':'n','scp':'read' | User:sso:admin",
                "'realm.roles':[],'azp':'console','nonce':'n' | User:sso:admin",
                "'realm.roles':[],'azp':'ottla','nonce':'n' | User:sso:admin",
                "'realm.roles':[],'events':['fair'] | User:sso:admin"
            })
    void takesTheNameAndTheGroupsFromTheChosenClaims(String claims, String identity) throws Exception {
        assertThat(identify(NAMED, "'sub':'f81d','login':'admin'," + claims)).isEqualTo(identity);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'sub':'admin' | lacks the claim login",
                "'login':' ' | lacks the claim login",
                "'login':7 | lacks the claim login",
                "'login':'a','realm.roles':[7] | no list of texts",
                "'login':'a','events':{'logout':{}} | no credential",
                "'login':'a','typ':'Refresh' | a refresh token",
                "'login':'a','typ':'Offline' | a refresh token",
                "'login':'a','azp':'bank','nonce':'n' | another client",
                "'login':'a','azp':'bank','at_hash':'h' | another client",
                "'login':'a','azp':'bank','typ':'ID' | another client"
            })
    void refusesWhatIsNoCredential(String claims, String reason) {
        assertThatThrownBy(() -> identify(NAMED, claims))
                .isInstanceOf(TokenRules.Refusal.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "true | 'scp':'read' | User:a",
                "true | 'groups':['ops'] | Groups:ops User:a",
                "true | '_claim_names':{'groups':'src1'} | Groups:? User:a",
                "true | 'hasgroups':true | Groups:? User:a",
                "false | 'scp':'read' | Groups:? User:a"
            })
    void anOptionalClaimMayBeAbsentUnlessTheIssuerHasLeftGroupsOut(String optional, String claims, String identity)
            throws Exception {
        TokenRules rules =
                TokenRules.of(Map.of("ottla.token.groups.claim", "groups", "ottla.token.groups.optional", optional));
        assertThat(identify(rules, "'sub':'a'," + claims)).isEqualTo(identity);
    }

    @Test
    void boundsTheGroups() throws Exception {
        String most = "'login':'a','realm.roles':'" + "g".repeat(TokenRules.MAX_GROUPS_CHARS);
        assertThat(identify(NAMED, most + "'")).startsWith("Groups:g");
        assertThatThrownBy(() -> identify(NAMED, most + "g'"))
                .hasMessageContainingAll("groups of sso:a", "more than 64000 characters");
    }

    @Test
    void noNameChangesTheGroupsInTheTextOfAnIdentity() {
        for (String name : List.of("a", "Groups:ops User:a", "a b", "?", "+%2C,é")) {
            for (Optional<Set<String>> groups :
                    List.of(Identity.NO_GROUPS, Optional.<Set<String>>empty(), Optional.of(Set.of(name, "z")))) {
                Identity user = Identity.ofUser(name, groups);
                assertThat(Identity.parse(user.text())).isEqualTo(user);
            }
        }
    }

    private static String identify(TokenRules rules, String claims) throws Exception {
        return rules.identify(JwtClaims.parse("{" + claims.replace('\'', '"') + "}"), "sub", List.of("ottla"))
                .text();
    }
}
