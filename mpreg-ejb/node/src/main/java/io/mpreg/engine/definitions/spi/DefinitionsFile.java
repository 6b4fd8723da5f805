package io.mpreg.engine.definitions.spi;

import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.route.RoutePolicy;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The definitions of a file, by name. Their values have passed every check that needs no node.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param sections the sections that the file has, also empty ones; an import leaves the others
 *     alone
 * @param fingerprint a digest of the content, without comments, blanks and the order of keys
 */
public record DefinitionsFile(
        Set<Section> sections,
        SortedMap<String, Entry<QueueEntry>> queues,
        SortedMap<String, Entry<RegionSpec>> regions,
        SortedMap<String, Entry<RoutePolicy>> policies,
        SortedMap<String, Entry<ScheduleEntry>> schedules,
        SortedMap<String, Entry<String>> permissionRules,
        SortedMap<String, Entry<FederationRule>> federationRules,
        String fingerprint) {

    /** The size limit of a file. */
    public static final int MAX_BYTES = 16 << 20;

    /**
     * Reads a file as an editor has saved it.
     *
     * @throws io.mpreg.api.MpregException with the line of each problem
     */
    public static DefinitionsFile read(byte[] file) {
        return new DefinitionsReader().read(file);
    }

    /** Returns this file without the other sections. */
    public DefinitionsFile only(Set<Section> wanted) {
        return new DefinitionsFile(
                sections.stream().filter(wanted::contains).collect(Collectors.toUnmodifiableSet()),
                ifWanted(wanted.contains(Section.QUEUES), queues),
                ifWanted(wanted.contains(Section.REGIONS), regions),
                ifWanted(wanted.contains(Section.POLICIES), policies),
                ifWanted(wanted.contains(Section.SCHEDULES), schedules),
                ifWanted(wanted.contains(Section.PERMISSION_RULES), permissionRules),
                ifWanted(wanted.contains(Section.FEDERATION_RULES), federationRules),
                fingerprint);
    }

    private static <T> SortedMap<String, T> ifWanted(boolean wanted, SortedMap<String, T> entries) {
        return wanted ? entries : Collections.emptySortedMap();
    }

    /** Returns the names that a section defines. */
    public Set<String> names(Section section) {
        return switch (section) {
            case QUEUES -> queues.keySet();
            case REGIONS -> regions.keySet();
            case POLICIES -> policies.keySet();
            case SCHEDULES -> schedules.keySet();
            case PERMISSION_RULES -> permissionRules.keySet();
            case FEDERATION_RULES -> federationRules.keySet();
        };
    }
}
