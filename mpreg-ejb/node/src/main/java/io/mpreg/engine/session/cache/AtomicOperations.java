package io.mpreg.engine.session.cache;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.AtomicResult;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.StructureResult;
import io.mpreg.engine.cache.spi.ClusteredRegion;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.wire.Fields;
import io.mpreg.wire.cache.AtomicForms;
import io.mpreg.wire.cache.AtomicForms.Atomic;
import io.mpreg.wire.cache.AtomicForms.Outcome;
import io.mpreg.wire.cache.AtomicForms.Returned;
import io.mpreg.wire.cache.AtomicForms.Structure;
import io.mpreg.wire.cache.AtomicForms.StructureOutcome;
import io.mpreg.wire.name.NameGrammar;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The operations that change an entry in place, and the tests whether they wait for other nodes.
 */
final class AtomicOperations {

    /**
     * Maximum bytes of values in the reply to an append or prepend, unless the request asks for
     * them.
     */
    private static final int MAX_UNREQUESTED_BYTES = 16 << 10;

    private AtomicOperations() {}

    static Outcome atomic(CacheClient cache, Atomic asked) {
        AtomicOperation operation = asked.operation();
        Payload expected = asked.expected().orElse(null);
        Payload value = asked.value().orElse(null);
        AtomicResult result =
                asked.timeToLive()
                        .map(life -> cache.atomic(asked.key(), operation, expected, value, life))
                        .orElseGet(() -> cache.atomic(asked.key(), operation, expected, value));
        Payload before = result.oldValue().payload();
        Payload after = result.newValue().payload();
        boolean truncated =
                (operation == AtomicOperation.APPEND || operation == AtomicOperation.PREPEND)
                        && asked.returned().isEmpty()
                        && (long) before.size() + after.size() > MAX_UNREQUESTED_BYTES;
        Returned wanted = truncated ? Returned.NONE : asked.returned().orElse(Returned.BOTH);
        return new Outcome(
                result.success(),
                truncated,
                wanted == Returned.OLD || wanted == Returned.BOTH
                        ? Optional.of(before)
                        : Optional.empty(),
                wanted == Returned.NEW || wanted == Returned.BOTH
                        ? Optional.of(after)
                        : Optional.empty(),
                result.reason());
    }

    static AtomicForms.ChangeOutcome apply(CacheClient cache, AtomicForms.Change asked) {
        EntryChange.Condition condition =
                asked.condition()
                        .orElse(
                                asked.expected().isPresent()
                                        ? EntryChange.Condition.EQUAL
                                        : EntryChange.Condition.ANY);
        if (asked.action() == EntryChange.Action.PUT && asked.value().isEmpty()) {
            throw MpregRequestException.field(
                    "value", "it is missing, and the action PUT needs it");
        }
        if (condition == EntryChange.Condition.EQUAL && asked.expected().isEmpty()) {
            throw MpregRequestException.field(
                    "expected", "it is missing, and the condition EQUAL needs it");
        }
        ChangeResult result =
                cache.apply(
                        asked.key(),
                        new EntryChange(
                                asked.action(),
                                asked.value().orElse(null),
                                condition,
                                asked.expected().orElse(null),
                                asked.createdLifetime(),
                                asked.updatedLifetime(),
                                asked.renew()));
        return new AtomicForms.ChangeOutcome(result.applied(), result.found().map(Value::payload));
    }

    static StructureOutcome structure(CacheClient cache, Structure asked) {
        StructureResult result =
                asked.timeToLive().isPresent()
                        ? cache.structure(
                                asked.key(),
                                asked.type(),
                                asked.operation(),
                                asked.arguments(),
                                asked.timeToLive().get())
                        : cache.structure(
                                asked.key(), asked.type(), asked.operation(), asked.arguments());
        return new StructureOutcome(result.result().payload(), result.size());
    }

    static boolean putBlocks(OperationContext context, Fields fields) {
        return Boolean.TRUE.equals(fields.fields().get("ifAbsent"))
                && atomicsBlock(context, fields);
    }

    static boolean atomicsBlock(OperationContext context, Fields fields) {
        return blocks(context, fields, ClusteredRegion::atomicsBlock);
    }

    static boolean readsBlock(OperationContext context, Fields fields) {
        return blocks(context, fields, ClusteredRegion::readsBlock);
    }

    static boolean structureBlocks(OperationContext context, Fields fields) {
        return fields.fields().get("operation") instanceof String operation
                && blocks(context, fields, region -> region.structureBlocks(operation));
    }

    private static boolean blocks(
            OperationContext context, Fields fields, Predicate<ClusteredRegion> test) {
        return context.client().cluster().isPresent()
                && fields.fields().get("region") instanceof String name
                && NameGrammar.isRegion(name)
                && context.client().cache(name, Optional.empty()) instanceof ClusteredRegion region
                && test.test(region);
    }
}
