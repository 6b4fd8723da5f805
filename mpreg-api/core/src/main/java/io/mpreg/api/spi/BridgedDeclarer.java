package io.mpreg.api.spi;

import java.util.List;
import java.util.function.Supplier;

/**
 * An {@link EarlyDeclarer} of another class loader, which crosses the bridge as a list of functions
 * of the JDK.
 */
record BridgedDeclarer(List<?> functions) implements EarlyDeclarer {

    static List<Supplier<?>> export(EarlyDeclarer own) {
        return List.of(own::hasJoined, own::lacksBindings, own::holdEarlyMessages);
    }

    @Override
    public boolean hasJoined() {
        return (Boolean) call(0);
    }

    @Override
    public boolean lacksBindings() {
        return (Boolean) call(1);
    }

    @Override
    public Runnable holdEarlyMessages() {
        return (Runnable) call(2);
    }

    private Object call(int index) {
        return ((Supplier<?>) functions.get(index)).get();
    }
}
