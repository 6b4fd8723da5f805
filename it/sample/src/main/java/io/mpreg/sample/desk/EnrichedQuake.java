package io.mpreg.sample.desk;

/** An earthquake with its nearest airport, energy and severity. */
public record EnrichedQuake(
        Quake quake, NearestAirport airport, double energyJoules, Severity severity) {}
