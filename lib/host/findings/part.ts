/** The components of a cluster that can fail. lib/checks/shared/dependencies.ts says how they depend on each other. */
export type ClusterComponent =
  // Of each host
  | 'host' // it runs, and is connected to its network
  | 'reach' // the monitoring host reaches it
  | 'agent' // its NRPE or ssh answers
  | 'other' // anything else: such a problem is a possible cause of a failing service
  // Of a director
  | 'file' // keepalived and the checks understand keepalived.conf
  | 'loaded file' // keepalived and the kernel use what this file says
  | 'keepalived' // its processes work
  | 'interface' // an interface that an instance uses or tracks
  | 'tracker' // a tracked script, file or process
  | 'instance' // it can be MASTER
  | 'adverts' // it sends adverts, and accepts those of the others
  | 'arrival' // packets for a VIP get in
  | 'table' // the IPVS table as a whole
  | 'entry' // the table contains a virtual server
  | 'pool' // a virtual server or a pool of a proxy has enough servers
  | 'choice' // the table sends clients to the right servers
  | 'member' // keepalived keeps a real server in the table
  | 'health check' // the health checks of a real server succeed
  | 'way' // its packets reach a real server
  | 'forwarding' // IPVS passes the packets of a service on
  | 'NAT' // it routes between clients and real servers with NAT
  | 'answers' // the clients that it forwards get answers
  // Of a real server
  | 'program' // the service answers at the address of this server
  | 'delivery' // it accepts packets for a VIP, and its answers reach the clients
  | 'tunnel' // the same, for TUN only
  | 'gateway' // the same, for NAT only
  // Of a VIP
  | 'holder' // a director has it, and answers ARP for it
  | 'sole owner' // no second director has it
  | 'address' // no other host uses it
  | 'roles' // it is on the expected director, and stays there
  | 'VIP' // clients reach it
  // Of a service
  | 'service' // connections through the VIP succeed in time
  | 'content' // they get the right answer
