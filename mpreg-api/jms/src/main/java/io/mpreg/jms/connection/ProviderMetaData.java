package io.mpreg.jms.connection;

import io.mpreg.jms.message.MpregMessage;
import jakarta.jms.ConnectionMetaData;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Objects;

/** The versions of the specification and of this provider. */
public final class ProviderMetaData implements ConnectionMetaData {

    /** Classes outside a jar have no version. */
    private static final String VERSION =
            Objects.requireNonNullElse(
                    ProviderMetaData.class.getPackage().getImplementationVersion(), "0.0");

    private static int part(int index) {
        String[] parts = VERSION.split("\\D+", -1);
        return index < parts.length && parts[index].matches("\\d{1,9}")
                ? Integer.parseInt(parts[index])
                : 0;
    }

    @Override
    public String getJMSVersion() {
        return "3.1";
    }

    @Override
    public int getJMSMajorVersion() {
        return 3;
    }

    @Override
    public int getJMSMinorVersion() {
        return 1;
    }

    @Override
    public String getJMSProviderName() {
        return "MPREG";
    }

    @Override
    public String getProviderVersion() {
        return VERSION;
    }

    @Override
    public int getProviderMajorVersion() {
        return part(0);
    }

    @Override
    public int getProviderMinorVersion() {
        return part(1);
    }

    @Override
    public Enumeration<String> getJMSXPropertyNames() {
        return Collections.enumeration(MpregMessage.JMSX_PROPERTIES);
    }
}
