package io.mpreg.engine.declaration;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.FunctionOwner;
import io.mpreg.engine.gate.Permissions;
import java.util.Optional;

/** The keys of durable receivers, and of the applications that declare them. */
public final class ReceiverKeys {

    private static final int MAX_LENGTH = 1_024;

    /** The prefix of the key that stands for an owner, whatever its application. */
    static final String OWNER = "OWNER ";

    private ReceiverKeys() {}

    /** Returns the key of a persistent name, or with the owner "function" that of a function. */
    public static String ofName(String owner, String name) {
        return "name " + owner.length() + " " + owner + " " + name;
    }

    public static String ofGroup(String queue, String group) {
        return "group " + queue + " " + group;
    }

    /** Returns whether the key of an application is that of one behind a connection. */
    static boolean isRemote(String application) {
        return application.startsWith(Caller.Origin.REMOTE + " ");
    }

    /** Returns whether the key of an application is that of a connection without a user. */
    static boolean isAnonymous(String application) {
        return application.startsWith(Caller.Origin.REMOTE + " 0 ") || application.equals(OWNER);
    }

    /** Returns the owner in the key of an application. */
    static FunctionOwner ownerOf(String application) {
        if (application.startsWith(OWNER)) {
            return new FunctionOwner(application.substring(OWNER.length()), "", false);
        }
        String[] words = application.split(" ", 3);
        int length = Integer.parseInt(words[1]);
        return FunctionOwner.of(
                words[2].substring(0, length), words[2].substring(length + 1).split(" ", 2)[0]);
    }

    /** Returns the queue in the key of a group; empty for another key. */
    public static Optional<String> queueOf(String key) {
        return key.startsWith("group ") ? Optional.of(key.split(" ", 3)[1]) : Optional.empty();
    }

    /**
     * Returns the key of an entry of a declaration; empty if the caller may not be that receiver.
     */
    static Optional<String> ofEntry(Permissions by, String entry) {
        String[] words = entry.split(" ", 2);
        String rest = words.length == 2 ? words[1] : "";
        return switch (rest.isEmpty() || entry.length() > MAX_LENGTH ? "" : words[0]) {
            case "name" ->
                    Optional.of(ofName(by.caller().owner(), rest))
                            .filter(any -> by.allowsAny(Action.SUBSCRIBE));
            case "function" ->
                    Optional.of(ofName("function", rest))
                            .filter(any -> CallRights.mayDeclare(by, rest));
            case "group" -> {
                String[] names = rest.split(" ", 2);
                yield Optional.of(ofGroup(names[0], names.length == 2 ? names[1] : ""))
                        .filter(any -> by.allows(Action.CONSUME, names[0]));
            }
            default ->
                    throw MpregRequestException.field(
                            "receivers",
                            "each must be 'name NAME', 'group QUEUE GROUP' or 'function NAME', with at most "
                                    + MAX_LENGTH
                                    + " characters");
        };
    }

    /** Returns the key of an application, which no other user shares. */
    static String ofApplication(Caller by, String claimed) {
        if (claimed.isEmpty() || claimed.length() > MAX_LENGTH) {
            throw MpregRequestException.field(
                    "application", "it must have 1 to " + MAX_LENGTH + " characters");
        }
        // A resource adapter speaks for several applications, under its own name.
        String name =
                by.origin() == Caller.Origin.REMOTE
                        ? claimed
                        : by.baseName().orElse(by.application()) + " " + claimed;
        return by.origin() + " " + by.principal().length() + " " + by.principal() + " " + name;
    }
}
