package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.BrokerLink.LoadPiece;
import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Assembles the brokers' load reports for one round from their pieces. A report that lacks a piece counts as missing. */
public final class ReportCollector {
    private final long round;
    private final MetadataImage image;
    private final Map<Integer, List<LoadReport>> pieces = new HashMap<>();
    private final List<LoadReport> reports = new ArrayList<>();

    /** Collects from these brokers of the image. */
    public ReportCollector(long round, MetadataImage image, List<BrokerImage> asked) {
        this.round = round;
        this.image = image;
        asked.forEach(broker -> pieces.put(broker.id(), new ArrayList<>()));
    }

    /** The metadata at the time when the reports were requested. */
    public MetadataImage image() {
        return image;
    }

    /** Takes a piece, unless it answers another round. */
    public void add(LoadPiece piece) {
        int broker = piece.report().brokerId();
        List<LoadReport> earlier = pieces.get(broker);
        if (piece.round() != round || earlier == null || piece.number() != earlier.size()) {
            return;
        }
        earlier.add(piece.report());
        if (earlier.size() == piece.count()) {
            reports.add(LoadReport.joined(earlier));
            pieces.remove(broker);
        }
    }

    /** Whether every broker that was asked has reported. */
    public boolean isComplete() {
        return pieces.isEmpty();
    }

    /** The whole reports so far. */
    public List<LoadReport> reports() {
        return List.copyOf(reports);
    }
}
