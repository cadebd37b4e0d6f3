package dev.attune.config.schema;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the schemas, YES and NO stand for subschemas that the secret does and does not match. The other key violates BAD. */
final class EncryptedValueSkipperTest {
    private static final String ENCRYPTED = "{sealed:1.k1.a~AA}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "YES",
                "{'properties':{'p':{'type':'integer','minimum':1,'maxLength':4,'enum':['4071'],'format':'uri-reference'}}}",
                "{'properties':{'p':{'anyOf':[{'type':'integer'},{'type':'boolean'}]}}}",
                "{'properties':{'p':{'oneOf':[{'type':'integer'},{'type':'boolean'}]}}}",
                "{'properties':{'p':{'not':{'minLength':5}}}}",
                "{'properties':{'l':{'contains':{'const':'x'},'maxContains':1}}}",
                "{'properties':{'l':{'const':['4071','x']}}}",
                "{'anyOf':[BAD,YES]}",
                "{'oneOf':[NO,YES]}",
                "{'not':NO}",
                "{'not':{'not':YES}}",
                "{'if':YES,'else':BAD}",
                "{'if':NO,'then':BAD}",
                "{'$defs':{'d':NO},'anyOf':[{'$ref':'#/$defs/d'},{}],'if':{'$ref':'#/$defs/d'},'then':BAD}",
                "{'properties':{'p':{},'l':{}},'if':NO,'else':{'properties':{'n':{}}},'unevaluatedProperties':false}",
                "{'$schema':'http://json-schema.org/draft-07/schema#','properties':{'p':{'type':'integer','format':'uri-reference'}}}"
            })
    void validFile_staysValidWhenEncrypted(String schema) {
        check(schema, "4071");

        assertThatCode(() -> check(schema, ENCRYPTED)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'allOf':[YES,BAD]}",
                "{'anyOf':[{'allOf':[YES,BAD]},BAD]}",
                "{'oneOf':[{'properties':{'p':{'const':'4071'}},'required':['z']},BAD]}",
                "{'if':{'required':['p']},'then':{'properties':{'p':{'const':'4071'}},'required':['z']}}",
                "{'if':{'allOf':[YES,BAD]},'else':BAD}",
                "{'allOf':[YES,{'not':{'required':['n']}}]}",
                "{'allOf':[YES],'unevaluatedProperties':false}",
                "{'properties':{'p':{'type':'object'}}}",
                "{'properties':{'p':false}}"
            })
    void violationThatDoesNotDependOnTheSecret_isReported(String schema) {
        assertThatThrownBy(() -> check(schema, ENCRYPTED)).hasMessageContaining("does not match its schema");
    }

    private static void check(String schema, String secret) {
        String json = schema.replace("YES", "{'properties':{'p':{'pattern':'^4'}}}")
                .replace("NO", "{'properties':{'p':{'pattern':'^5'}}}")
                .replace("BAD", "{'properties':{'n':{'maximum':0}}}")
                .replace('\'', '"');
        FileSchema.of("a.schema.json", Bytes.utf8(json))
                .check(Document.read("a.properties", Bytes.utf8("p=" + secret + "\nn=1\nl[0]=" + secret + "\nl[1]=x")));
    }
}
