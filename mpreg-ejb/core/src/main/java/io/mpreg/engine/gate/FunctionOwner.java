package io.mpreg.engine.gate;

import java.util.Set;

/**
 * A provider or a declarer of a function, as {@link CallRights} sees it.
 *
 * @param name as {@link Caller#owner} returns it
 * @param privateTo as {@link CallRights#applicationOf} returns it; empty for an exported function
 * @param foreign whether it is in another cluster
 */
public record FunctionOwner(String name, String privateTo, boolean foreign) {

    /** Returns an owner in this cluster, from the user and the name of an application. */
    public static FunctionOwner of(String principal, String application) {
        return new FunctionOwner(
                new Caller(application, principal, Set.of(), Caller.Origin.LOCAL).owner(),
                "",
                false);
    }

    /** Returns this owner with a function that only another owner may call. */
    public FunctionOwner keptFor(FunctionOwner other) {
        return new FunctionOwner(name, Caller.baseOwner(other.name), foreign);
    }

    /** Returns whether a caller is this user, or any version of this application. */
    public boolean includes(Caller caller) {
        return name.equals(caller.owner())
                || (caller.origin() == Caller.Origin.LOCAL
                        && Caller.baseOwner(name)
                                .equals(
                                        Caller.baseOwner(
                                                Caller.APPLICATION + caller.application())));
    }
}
