package io.mpreg.engine.declaration;

import io.mpreg.engine.gate.FunctionOwner;
import io.mpreg.wire.rpc.FunctionSignature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * The owners of declared functions, from the statements and the claims of applications. An
 * anonymous client owns nothing, so that it can log in once its node is secured.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
public final class DeclaredOwners {
    private final DeclaredReceivers receivers;

    /** The owners of each function, by the key of its statement. */
    private final Map<String, Map<String, List<FunctionOwner>>> stated =
            new ConcurrentSkipListMap<>();

    DeclaredOwners(DeclaredReceivers receivers) {
        this.receivers = receivers;
    }

    /** Returns the applications that declare a function, whether or not they run. */
    public List<FunctionOwner> of(String function) {
        return Stream.concat(
                        stated.values().stream()
                                .flatMap(all -> all.getOrDefault(function, List.of()).stream()),
                        receivers.applications(ReceiverKeys.ofName("function", function)).stream()
                                .filter(application -> !ReceiverKeys.isAnonymous(application))
                                .map(ReceiverKeys::ownerOf))
                .toList();
    }

    void put(String key, Declarations.Statement statement) {
        List<FunctionOwner> all = new ArrayList<>();
        if (statement.local()) {
            all.add(FunctionOwner.of("", statement.application()));
        }
        statement
                .principalIn(key)
                .filter(user -> !user.isEmpty())
                .ifPresent(user -> all.add(FunctionOwner.of(user, statement.application())));
        List<FunctionOwner> ofPrivate =
                all.stream().map(one -> one.keptFor(all.getFirst())).toList();
        Set<String> entries = Set.copyOf(statement.definitions());
        Map<String, List<FunctionOwner>> byFunction = new HashMap<>();
        for (FunctionSignature one : statement.functions()) {
            boolean exported = entries.contains(FunctionSignature.export(one.function()));
            byFunction.put(one.function(), exported ? all : ofPrivate);
        }
        stated.put(key, byFunction);
    }

    void remove(String key) {
        stated.remove(key);
    }
}
