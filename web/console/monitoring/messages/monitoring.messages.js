// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./monitoring.en.js";
import { ko } from "./monitoring.ko.js";

export const messages = catalogue(en, ko);
