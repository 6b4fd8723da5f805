package io.mpreg;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import java.util.regex.Pattern;

/** The classes of the two released jars. The class path also has their parts, and test jars. */
public final class ReleasedClasses implements ImportOption {

    private static final Pattern PLACE =
            Pattern.compile(".*/mpreg-(api|ejb)(/target/classes|-\\d[^/]*\\.jar!)/.*");

    @Override
    public boolean includes(Location location) {
        return location.matches(PLACE);
    }
}
