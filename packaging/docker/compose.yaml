# Three members. Run from the project root:
#   docker compose -f packaging/docker/compose.yaml up --build
#   curl -L http://localhost:2379/v2/members
#   docker exec -t etcd1 etcdctl member list
name: cluster

x-member: &member
  image: e3fx
  build:
    context: ../..
    dockerfile: packaging/docker/Dockerfile
  mem_limit: 768m
  restart: unless-stopped

services:
  etcd1:
    <<: *member
    container_name: etcd1
    ports: ["2379:2379", "2380:2380"]
    volumes: ["etcd1:/data"]
    command: >-
      etcd -name etcd1 -data-dir /data/member
      -listen-peer-urls http://0.0.0.0:2380 -initial-advertise-peer-urls http://etcd1:2380
      -listen-client-urls http://0.0.0.0:2379 -advertise-client-urls http://0.0.0.0:2379
      -initial-cluster-token etcd-cluster -initial-cluster-state new
      -initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
  etcd2:
    <<: *member
    container_name: etcd2
    ports: ["22379:2379", "22380:2380"]
    volumes: ["etcd2:/data"]
    command: >-
      etcd -name etcd2 -data-dir /data/member
      -listen-peer-urls http://0.0.0.0:2380 -initial-advertise-peer-urls http://etcd2:2380
      -listen-client-urls http://0.0.0.0:2379 -advertise-client-urls http://0.0.0.0:2379
      -initial-cluster-token etcd-cluster -initial-cluster-state new
      -initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
  etcd3:
    <<: *member
    container_name: etcd3
    ports: ["32379:2379", "32380:2380"]
    volumes: ["etcd3:/data"]
    command: >-
      etcd -name etcd3 -data-dir /data/member
      -listen-peer-urls http://0.0.0.0:2380 -initial-advertise-peer-urls http://etcd3:2380
      -listen-client-urls http://0.0.0.0:2379 -advertise-client-urls http://0.0.0.0:2379
      -initial-cluster-token etcd-cluster -initial-cluster-state new
      -initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380

volumes:
  etcd1:
  etcd2:
  etcd3:
