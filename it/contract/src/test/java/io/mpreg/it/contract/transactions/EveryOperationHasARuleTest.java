package io.mpreg.it.contract.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Sender;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.WorkflowClient;
import io.mpreg.it.probe.transactions.Operations;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Each operation that an injected type leads to has a rule for transactions. */
class EveryOperationHasARuleTest {
    private final Set<Class<?>> seen = new HashSet<>();
    private final Set<String> operations = new TreeSet<>();

    @Test
    void anOperationIsProbedInEachPhaseOrListedAsImmediate() throws IOException {
        List.of(MpregClient.class, Sender.class, Delivery.class).forEach(this::visit);

        List<String> classified = new ArrayList<>(Operations.dependent());
        try (InputStream in = getClass().getResourceAsStream("immediate-operations.txt")) {
            for (String line :
                    new String(in.readAllBytes(), UTF_8)
                            .lines()
                            .filter(one -> !one.startsWith("#"))
                            .toList()) {
                List<String> words = List.of(line.split(":? "));
                words.stream()
                        .skip(1)
                        .forEach(method -> classified.add(words.get(0) + "." + method));
            }
        }

        assertThat(operations)
                .as(
                        "add a new operation to Operations or to immediate-operations.txt, and see docs/how-to/transactions.md")
                .containsExactlyInAnyOrderElementsOf(classified);
    }

    private void visit(Type type) {
        if (type instanceof ParameterizedType generic) {
            visit(generic.getRawType());
            List.of(generic.getActualTypeArguments()).forEach(this::visit);
        } else if (type instanceof Class<?> client && hasOperations(client) && seen.add(client)) {
            for (Method method : client.getMethods()) {
                if (!Modifier.isStatic(method.getModifiers())
                        && method.getDeclaringClass() != Object.class) {
                    operations.add(client.getSimpleName() + "." + method.getName());
                    visit(method.getGenericReturnType());
                }
            }
        }
    }

    /* The other classes of the API, and its sealed interfaces, are values. */
    private static boolean hasOperations(Class<?> type) {
        return type.getName().startsWith("io.mpreg.")
                && ((type.isInterface() && !type.isSealed())
                        || type == WorkflowClient.class
                        || type == Flow.class);
    }
}
