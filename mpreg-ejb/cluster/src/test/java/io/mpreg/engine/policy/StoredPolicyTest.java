package io.mpreg.engine.policy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Priority;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.PolicyBook;
import io.mpreg.engine.route.RoutingPolicy;
import io.mpreg.engine.topic.TopicPattern;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The registry stores these bytes, so they never change. */
class StoredPolicyTest {
    private static Definition stored(String json) {
        return new Definition(List.of(1L), 1, json.replace('\'', '"').getBytes(UTF_8));
    }

    private static void check(String json, RoutingPolicy policy) {
        StoredPolicy value =
                new StoredPolicy(
                        new PolicyBook.Entry(policy, -7, RoutePolicyInfo.Source.OPERATION),
                        1L << 60,
                        2);
        assertThat(value.toBytes()).asString(UTF_8).isEqualTo(json.replace('\'', '"'));
        assertThat(StoredPolicy.of(stored(json))).isEqualTo(value);
    }

    @Test
    void aPolicyWithoutLimitsKeepsItsBytes() {
        check(
                "{'name':'p','since':'1152921504606846976','changed':'2','pattern':'a.#','kinds':[],'priorities':[],'preferLocal':false,'maxHops':2147483647,'maxLatencyMs':'Infinity','maxCost':'Infinity','minReliability':0.0,'order':-7}",
                RoutingPolicy.of("p", TopicPattern.of("a.#")));
    }

    @Test
    void aPolicyWithLimitsKeepsItsBytesAndListsConstantsByName() {
        check(
                "{'name':'p','since':'1152921504606846976','changed':'2','pattern':'a','kinds':['CACHE','PUBSUB','QUEUE','RPC'],'priorities':['HIGH','LOW','NORMAL'],'preferLocal':true,'maxHops':2,'maxLatencyMs':'1.0E10','maxCost':'0.1','minReliability':0.25,'order':-7}",
                new RoutingPolicy(
                        "p",
                        TopicPattern.of("a"),
                        EnumSet.of(
                                MessageKind.RPC,
                                MessageKind.QUEUE,
                                MessageKind.PUBSUB,
                                MessageKind.CACHE),
                        Set.of(Priority.HIGH, Priority.NORMAL, Priority.LOW),
                        true,
                        2,
                        1e10,
                        0.1,
                        0.25));
    }

    @Test
    void aRemovalKeepsItsBytes() {
        Definition json = stored("{'runs':['b#2','a#1'],'time':'1152921504606846976'}");
        PolicyRemoval removal = new PolicyRemoval(1L << 60, List.of("b#2", "a#1"));
        assertThat(removal.toBytes()).isEqualTo(json.value());
        assertThat(PolicyRemoval.of(json)).isEqualTo(removal);
    }
}
