package io.mpreg.engine.session.queue;

import static io.mpreg.engine.gate.Action.ADMINISTER;
import static io.mpreg.engine.gate.Action.BROWSE;
import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.session.core.Threading.WORKER;
import static io.mpreg.wire.queue.QueueForms.BIND;
import static io.mpreg.wire.queue.QueueForms.CONFIGURE;
import static io.mpreg.wire.queue.QueueForms.CREATE;
import static io.mpreg.wire.queue.QueueForms.DELETE;
import static io.mpreg.wire.queue.QueueForms.INFO;
import static io.mpreg.wire.queue.QueueForms.LIST;
import static io.mpreg.wire.queue.QueueForms.PAUSE;
import static io.mpreg.wire.queue.QueueForms.PURGE;
import static io.mpreg.wire.queue.QueueForms.PURGE_DEAD;
import static io.mpreg.wire.queue.QueueForms.RESUME;
import static io.mpreg.wire.queue.QueueForms.UNBIND;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.queue.QueueForms.Bound;
import io.mpreg.wire.queue.QueueForms.Creation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** The operations that define, bind, show and empty queues. */
public final class QueueOperations {

    private QueueOperations() {}

    public static void operations(OperationRows<QueueClient> rows) {
        rows.add(CREATE, ADMINISTER, WORKER, QueueOperations::create)
                .provisionalIf((client, spec) -> client.isProvisionalQueue(spec.name()));
        rows.add(CONFIGURE, ADMINISTER, WORKER, QueueClient::configure)
                .provisionalIf((client, spec) -> client.isProvisionalQueue(spec.name()));
        rows.add(BIND, ADMINISTER, WORKER, QueueOperations::bind)
                .provisionalIf((client, binding) -> client.isProvisionalQueue(binding.queue()));
        rows.add(UNBIND, ADMINISTER, WORKER, (on, q) -> on.unbind(q.queue(), q.patterns()));
        rows.add(DELETE, ADMINISTER, WORKER, QueueClient::delete);
        rows.add(PURGE, ADMINISTER, WORKER, QueueClient::purge);
        rows.add(PURGE_DEAD, ADMINISTER, WORKER, QueueClient::purgeDeadLetters);
        rows.addVoid(PAUSE, ADMINISTER, WORKER, QueueClient::pause);
        rows.addVoid(RESUME, ADMINISTER, WORKER, QueueClient::resume);
        rows.add(LIST, MONITOR, WORKER, (on, nothing) -> on.list());
        rows.add(INFO, BROWSE, WORKER, QueueOperations::info);
    }

    private static Creation create(QueueClient queues, QueueSpec spec) {
        boolean created = queues.create(spec);
        Optional<QueueSettings> existing =
                created ? Optional.empty() : existing(queues, spec.name());
        Map<String, Object> differs = new LinkedHashMap<>();
        existing.map(spec::differences)
                .orElse(Map.of())
                .forEach((name, one) -> WireValues.differ(differs, name, one.has(), one.asked()));
        OptionalInt replicas =
                spec.replicas().isPresent() && existing.isPresent()
                        ? OptionalInt.of(existing.get().replicas())
                        : spec.replicas();
        return new Creation(created, differs, replicas);
    }

    /** Returns the settings of a queue; empty while its owner is away. */
    private static Optional<QueueSettings> existing(QueueClient queues, String queue) {
        try {
            return queues.info(queue).map(QueueInfo::settings);
        } catch (MpregUnavailableException e) {
            return Optional.empty();
        }
    }

    private static Bound bind(QueueClient queues, QueueBinding binding) {
        queues.bind(binding);
        return new Bound(binding.guarantee(), binding.all());
    }

    private static QueueInfo info(QueueClient queues, String name) {
        return queues.info(name).orElseThrow(() -> MpregRequestException.notFound("queue", name));
    }
}
