package dev.longhaul.results.figure;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.SystemRecord;
import java.util.List;

/**
 * Where a configuration keeps its data on disk.
 *
 * @param storing the sites of the processes that store it; empty if the record does not tell which those are
 * @param running the sites of all its processes
 * @param serving the sites of its nodes, which handle the data even if they store none; empty for a Compose project
 */
public record DataSites(List<String> storing, List<String> running, List<String> serving) {
    public static DataSites of(RunHeader run, RunHeader.WorldRecord topology, Cell cell) {
        List<ServiceInstance> all = ServiceInstance.of(run, topology, cell);
        List<ServiceInstance> nodes = all.stream().filter(one -> one.kind().equals(ServiceInstance.NODE)).toList();
        List<RoleRecord> stores = run.system(cell).map(SystemRecord::roles).orElse(List.of()).stream()
                .filter(RoleRecord::storesData).toList();
        List<ServiceInstance> storing = all.stream().filter(one -> stores.stream().anyMatch(role -> role.lists(one)))
                .toList();
        // An existing cluster may have a database that its file does not list.
        boolean hasOnlyNodes = nodes.equals(all) && !run.existingCluster(cell);
        return new DataSites(sites(hasOnlyNodes ? nodes : storing), sites(all), sites(nodes));
    }

    private static List<String> sites(List<ServiceInstance> processes) {
        return processes.stream().map(ServiceInstance::region).distinct().toList();
    }
}
