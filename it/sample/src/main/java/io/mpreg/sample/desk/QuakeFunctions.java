package io.mpreg.sample.desk;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** The functions that enrich earthquakes. */
@ApplicationScoped
public class QuakeFunctions {

    /** The region of the cache that keeps airport look-ups. */
    static final String REGION = "airports";

    /** The tag of all entries derived from the list of airports. */
    static final String TAG = "faa";

    @Inject MpregClient mpreg;
    @Inject AirportIndex airports;

    /** Returns the airport nearest to a place. The candidates for its cell are cached. */
    NearestAirport nearestAirport(double latitude, double longitude) {
        Cell cell = Cell.of(latitude, longitude);
        CacheClient cells = mpreg.cache(REGION);
        CellAirports among =
                requireNonNull(
                        cells.getOrLoad(
                                cell.key(),
                                CellAirports.class,
                                key -> new CellAirports(airports.candidates(cell)),
                                PutOptions.NONE.tags(TAG)));
        return AirportIndex.nearest(among.airports(), latitude, longitude);
    }

    /** Returns the energy of a magnitude, in joules, after Gutenberg and Richter. */
    double energy(double magnitude) {
        return Math.pow(10, 4.8 + 1.5 * magnitude);
    }

    /** The airports that can be nearest to a place in a cell. */
    public record CellAirports(List<Airport> airports) {}
}
