package io.mpreg.jms.connection;

import io.mpreg.jms.message.MpregMessage;
import jakarta.jms.ConnectionMetaData;
import java.util.Collections;
import java.util.Enumeration;

/** The versions of the specification and of this provider. */
public final class ProviderMetaData implements ConnectionMetaData {

    private static final int MAJOR = 0;
    private static final int MINOR = 1;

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
        return MAJOR + "." + MINOR;
    }

    @Override
    public int getProviderMajorVersion() {
        return MAJOR;
    }

    @Override
    public int getProviderMinorVersion() {
        return MINOR;
    }

    @Override
    public Enumeration<String> getJMSXPropertyNames() {
        return Collections.enumeration(MpregMessage.JMSX_PROPERTIES);
    }
}
