package io.mpreg.jms.destination;

import java.util.Hashtable;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.RefAddr;
import javax.naming.Reference;
import javax.naming.spi.ObjectFactory;
import org.jspecify.annotations.Nullable;

/**
 * The factory by which JNDI makes a queue or topic from its reference.
 *
 * @since 0.3
 */
public final class DestinationFactory implements ObjectFactory {

    @Override
    public @Nullable Object getObjectInstance(
            @Nullable Object stored,
            @Nullable Name name,
            @Nullable Context context,
            @Nullable Hashtable<?, ?> environment) {
        if (!(stored instanceof Reference reference)) {
            return null;
        }
        AdministeredDestination destination;
        if (MpregQueue.class.getName().equals(reference.getClassName())) {
            destination = new MpregQueue();
        } else if (MpregTopic.class.getName().equals(reference.getClassName())) {
            destination = new MpregTopic();
        } else {
            return null;
        }
        destination.setDestinationName(text(reference, AdministeredDestination.NAME));
        destination.setJson(Boolean.parseBoolean(text(reference, AdministeredDestination.JSON)));
        return destination;
    }

    private static @Nullable String text(Reference reference, String type) {
        RefAddr address = reference.get(type);
        return address != null && address.getContent() instanceof String text ? text : null;
    }
}
