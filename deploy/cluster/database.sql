-- The database and its roles. Replace the passwords, and run this once with psql on the leader.

CREATE ROLE taizhang_owner LOGIN PASSWORD 'OWNER-PASSWORD';
CREATE DATABASE taizhang OWNER taizhang_owner TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C.UTF-8';

-- Each district has a serving role of its own. Its first start creates its schema and opens it to that role.
CREATE ROLE erqi_app LOGIN PASSWORD 'APP-PASSWORD';
