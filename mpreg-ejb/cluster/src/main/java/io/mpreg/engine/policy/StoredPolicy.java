package io.mpreg.engine.policy;

import io.mpreg.api.Priority;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.PolicyBook;
import io.mpreg.engine.route.RoutingPolicy;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import java.util.Set;

/**
 * A policy that was put, as the registry holds it in JSON.
 *
 * @param since the time of its creation, which ranks policies of equal order
 * @param changed the time of its last change
 */
record StoredPolicy(PolicyBook.Entry entry, long since, long changed) {

    /** The kind of these definitions. Of two that were put apart, the later one stays. */
    static final DefinitionKind KIND =
            new DefinitionKind(
                    "routing policy",
                    (present, arriving) ->
                            (of(arriving).changed > of(present).changed ? arriving : present)
                                    .value());

    /** A time of the hybrid clock, as a text of digits. */
    private static final FieldType<Long> TIME =
            FieldTypes.TEXT.convert(Long::valueOf, Object::toString);

    /** A limit as a text, because JSON has no infinite number. */
    private static final FieldType<Double> LIMIT =
            FieldTypes.TEXT.convert(Double::valueOf, Object::toString);

    private static final Form<RoutingPolicy> POLICY =
            Form.builder(RoutingPolicy.class)
                    .rename("id", "name")
                    .as("pattern", FieldTypes.TEXT.convert(TopicPattern::of, TopicPattern::value))
                    .as("kinds", sortedByName(MessageKind.class))
                    .as("priorities", sortedByName(Priority.class))
                    .rename("maxFederationHops", "maxHops")
                    .as("maxLatencyMs", LIMIT)
                    .as("maxCost", LIMIT)
                    .build();

    private static final Form<PolicyBook.Entry> ENTRY =
            Form.builder(PolicyBook.Entry.class)
                    .inline("policy", POLICY)
                    .constant("source", RoutePolicyInfo.Source.OPERATION)
                    .build();

    private static final Form<StoredPolicy> FORM =
            Form.builder(StoredPolicy.class)
                    .inline("entry", ENTRY)
                    .with(Long.class, TIME)
                    .order("name since changed")
                    .build();

    byte[] toBytes() {
        return FORM.toBytes(this);
    }

    static StoredPolicy of(Definition definition) {
        return FORM.fromBytes(definition.value());
    }

    private static <E extends Enum<E>> FieldType<Set<E>> sortedByName(Class<E> type) {
        return FieldTypes.choice(type)
                .set()
                .written(all -> all.stream().map(Enum::name).sorted().toList());
    }
}
